// DOM helpers.

export function button(text: string, press: () => void): HTMLButtonElement {
  const element = document.createElement("button");
  element.type = "button";
  element.textContent = text;
  // After the first click of a double click, a different button can be under the pointer.
  element.addEventListener("click", ({ detail }) => {
    if (detail <= 1) press();
  });
  return element;
}

export function paragraph(...parts: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement("p");
  element.append(...parts);
  return element;
}

/** Converts text with backticks to text and `code` elements. */
export function withCode(text: string): (Node | string)[] {
  return text.split(/`([^`]+)`/).map((piece, index) => {
    if (index % 2 === 0) return piece;
    const code = document.createElement("code");
    code.textContent = piece;
    return code;
  });
}

export function part(element: HTMLElement, selector: string): HTMLElement {
  const found = element.querySelector<HTMLElement>(selector);
  if (found === null) throw new Error(`the page has no ${selector}`);
  return found;
}
