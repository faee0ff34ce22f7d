// The home page's buttons that add a mistake to the text, or remove it. They leave the user's own edits alone.
import { EditorView } from "@codemirror/view";

/** Returns a function that updates the buttons after an edit. */
export function offerMistakes(element: HTMLElement, currentView: () => EditorView | undefined): () => void {
  const mistakes = [...element.querySelectorAll<HTMLButtonElement>("[data-mistake]")].map((button) => ({
    button,
    correct: button.dataset["correct"] ?? "",
    wrong: button.dataset["mistake"] ?? "",
  }));
  const has = (text: string): boolean => currentView()?.state.doc.toString().includes(text) === true;

  function replace(old: string, insert: string): void {
    const view = currentView();
    if (view === undefined || !has(old)) return;
    const from = view.state.doc.toString().indexOf(old);
    const anchor = from + insert.length;
    view.dispatch({
      changes: { from, to: from + old.length, insert },
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { yMargin: 50 }),
    });
  }

  function updateButtons(): void {
    for (const { button, correct, wrong } of mistakes) {
      button.ariaPressed = String(has(wrong));
      button.disabled = !has(wrong) && !has(correct);
    }
  }

  for (const { button, correct, wrong } of mistakes) {
    button.addEventListener("click", () => {
      const isUndo = has(wrong);
      for (const each of mistakes) replace(each.wrong, each.correct);
      if (!isUndo) replace(correct, wrong);
      updateButtons();
    });
  }
  return updateButtons;
}
