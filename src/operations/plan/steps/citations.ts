// Advice that refers to a step. `mesosc apply` numbers its steps differently from `mesosc plan`, and passes its own `cite`.

export function citeStep(number: number): string {
  return `step ${number}`;
}

export function manualActionText(
  { text, before }: { readonly text: string; readonly before?: number },
  cite = citeStep,
): string {
  return before === undefined ? text : `before ${cite(before)}, ${text}`;
}
