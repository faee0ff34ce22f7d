// Encodes the playground's state in a URL fragment, which browsers don't send to the server.

export interface State {
  /** Contents by path. The first file is the main cluster file. */
  readonly files: Readonly<Record<string, string>>;
  /** The deployed cluster file, which the plan starts from. Only the links of the website's own examples have it. */
  readonly before?: string;
}

/** Omits `before`, which can have text that the user has deleted. */
export async function encodeFiles(files: State["files"]): Promise<string> {
  const bytes = await pipe(new Blob([JSON.stringify({ files })]), new CompressionStream("deflate-raw"));
  const text = Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join("");
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Returns undefined for a truncated or invalid link. */
export async function decodeState(text: string): Promise<State | undefined> {
  try {
    const bytes = Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (char) => char.charCodeAt(0));
    const json = await pipe(new Blob([bytes]), new DecompressionStream("deflate-raw"));
    const state = JSON.parse(new TextDecoder().decode(json)) as Partial<State> | null;
    const texts = typeof state?.files === "object" ? Object.values(state.files) : [];
    const isState = texts.length > 0 && [...texts, state?.before ?? ""].every((text) => typeof text === "string");
    return isState ? (state as State) : undefined;
  } catch {
    return undefined;
  }
}

function pipe(blob: Blob, stream: CompressionStream | DecompressionStream): Promise<ArrayBuffer> {
  return new Response(blob.stream().pipeThrough(stream)).arrayBuffer();
}
