// Limits how many tasks run at once.

export class Slots {
  #size: number;
  #taken = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(size: number) {
    this.#size = size;
  }

  resize(size: number): void {
    this.#size = size;
    this.#admit();
  }

  /** Tasks start in the order of the calls. A task can release its slot before it ends. */
  async run<Result>(task: (release: () => void) => Promise<Result>): Promise<Result> {
    await new Promise<void>((resolve) => {
      this.#waiting.push(resolve);
      this.#admit();
    });
    let isHeld = true;
    const release = (): void => {
      if (isHeld) this.#taken--;
      isHeld = false;
      this.#admit();
    };
    return task(release).finally(release);
  }

  #admit(): void {
    for (const start of this.#waiting.splice(0, this.#size - this.#taken)) {
      this.#taken++;
      start();
    }
  }
}
