// The part of the package that scripts/grammar.ts uses. It has no types of its own.
declare module "railroad-diagrams" {
  export interface Track {
    format(vertical: number, horizontal: number): { toString(): string };
  }

  const railroad: {
    Choice(normal: number, ...items: Track[]): Track;
    Diagram(item: Track): Track;
    NonTerminal(text: string): Track;
    OneOrMore(item: Track, separator: Track): Track;
    Optional(item: Track, skip?: "skip"): Track;
    Sequence(...items: Track[]): Track;
    Terminal(text: string): Track;
    ZeroOrMore(item: Track): Track;
  };
  export default railroad;
}
