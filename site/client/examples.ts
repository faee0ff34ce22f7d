// The menu of examples, which also lists the user's texts that were replaced.
import { readKept, saveKept } from "./draft.ts";
import { decodeState, type State } from "./state.ts";

export interface Examples {
  /** Selects the entry with these files, or "Your text". */
  select(files: State["files"]): void;
  /** Adds an entry for the files, unless they have one. Returns the label of a new entry. */
  keep(files: State["files"]): string | undefined;
}

export async function startExamples(menu: HTMLSelectElement, open: (state: State) => void): Promise<Examples> {
  const states = new Map<HTMLOptionElement, State | undefined>();
  for (const option of menu.options) states.set(option, await decodeState(option.value));
  const edited = Object.assign(new Option("Your text"), { hidden: true, disabled: true });
  menu.append(edited);
  const kept: State[] = [];
  for (const state of readKept()) addKept(state);

  /** Returns the label of the new entry. */
  function addKept(state: State): string {
    kept.push(state);
    const option = new Option(`Your text ${kept.length}`);
    states.set(option, state);
    menu.append(option);
    return option.text;
  }

  function optionFor(files: State["files"]): HTMLOptionElement | undefined {
    return states.keys().find((option) => JSON.stringify(states.get(option)?.files) === JSON.stringify(files));
  }

  menu.addEventListener("change", () => {
    const state = states.get(menu.selectedOptions[0] ?? edited);
    if (state !== undefined) open(state);
  });
  return {
    select(files) {
      (optionFor(files) ?? edited).selected = true;
    },
    keep(files) {
      if (Object.values(files).join("").trim() === "" || optionFor(files) !== undefined) return undefined;
      const label = addKept({ files });
      saveKept(kept);
      return label;
    },
  };
}
