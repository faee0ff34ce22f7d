// The grammar of cluster files. The parser and docs/reference/grammar.md are both built from these rules.
import { choice, commaSep, commaSep1, grammar, optional, repeat, seq } from "./notation.ts";
import { NAME, STRING, VARIABLE, WORD } from "./notation.ts";

// prettier-ignore
export const rules = grammar(($) => ({
  file:        repeat(choice($.declaration, $.nodeRemoval, $.amendment)),
  declaration: choice($.include, $.let, $.cluster, $.group, $.node,
                      $.ensemble, $.masters, $.agents, $.framework, $.client),
  // After `amend` or `drop`, a role needs no placement. After `drop`, a declaration ends with its name.
  amendment:   seq(choice("amend", "drop"), $.declaration),
  nodeRemoval: seq("drop", "node", $.selector),

  // Declarations
  include:     seq("include", STRING),
  let:         seq("let", NAME, "=", $.value),
  cluster:     seq("cluster", NAME, optional($.block)),
  group:       seq("group", NAME, "=", $.selector),
  node:        seq("node", NAME, optional($.data), optional($.addresses), optional($.block)),
  ensemble:    seq("ensemble", NAME, optional($.placement), optional($.block)),
  masters:     seq("masters", $.placement, optional($.block)),
  agents:      seq("agents", optional(NAME), $.placement, optional($.block)),
  framework:   seq("framework", NAME, optional($.instance), $.placement, optional($.block)),
  client:      seq("client", NAME, optional($.instance), optional($.addresses), optional($.block)),

  // Clauses
  data:        seq("from", $.address),
  addresses:   seq("at", commaSep1($.address)),
  address:     choice(seq(NAME, optional($.argument), optional($.equality)), STRING, VARIABLE),
  instance:    seq("as", NAME),
  placement:   seq("on", $.selector),
  selector:    seq(commaSep1($.term), optional($.exclusion)),
  exclusion:   seq("except", commaSep1($.term)),
  term:        seq(NAME, optional($.equality)),
  // The value of a label: `rack = a`. Among values, it is valid only in `observers`.
  equality:    seq("=", $.labelValue),
  labelValue:  choice(WORD, STRING, VARIABLE),

  // Blocks
  block:       seq("{", repeat(choice($.override, $.removal, $.section, $.setting)), "}"),
  override:    seq($.placement, $.block),
  removal:     seq("drop", choice($.placement, seq(WORD, optional($.reservation)))),
  section:     seq(WORD, $.block),
  setting:     seq(WORD, optional($.reservation), "=", $.value),
  // The role of a resource: `cpus(db) = 16`.
  reservation: seq("(", WORD, ")"),

  // Values
  value:       choice(seq(WORD, optional($.argument), optional($.equality)), STRING, VARIABLE, $.list, $.map),
  argument:    seq("(", $.value, ")"),
  list:        seq("[", commaSep($.value), "]"),
  map:         seq("{", commaSep($.entry), "}"),
  entry:       seq(choice(seq(WORD, optional($.reservation)), STRING), ":", $.value),

  // The value of `-D name=value` on the command line
  flagValue:   $.value,
}));
