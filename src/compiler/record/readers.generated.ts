// Reads stored records. Generated from their types by `npm run generate`.
import * as fields from "./fields.ts";

const readServerAddress = fields.objectOf({
  host: fields.readString,
  ports: fields.readString,
  others: fields.optional(fields.readString),
  client: fields.optional(fields.readString),
});

const readRecordText = fields.stringOr({
  secret: fields.readSecret,
});

const readParts = fields.objectOf({
  parts: fields.mapOf(fields.readString),
});

const readServerListLogin = fields.stringOr({
  secret: fields.readSecret,
});

const readServerList = fields.objectOf({
  servers: fields.listOf(fields.readString),
  path: fields.optional(fields.readString),
  login: fields.optional(readServerListLogin),
});

const readRecordValue = fields.stringOr({
  host: readServerAddress,
  list: fields.listOf(readRecordText),
  parts: readParts,
  secret: fields.readSecret,
  servers: readServerList,
});

const readPeerCredentials = fields.objectOf({
  presents: readRecordText,
  accepts: fields.listOf(readRecordText),
});

const readPredecessorKind = fields.oneOf("container", "process", "runit", "service", "supervisor");

const readPredecessor = fields.objectOf({
  kind: readPredecessorKind,
  name: fields.optional(fields.readString),
  image: fields.optional(fields.readString),
  entryPoint: fields.optional(fields.readString),
  configuration: fields.optional(fields.readString),
  bootFiles: fields.withDefault(fields.listOf(fields.readString), []),
});

const readClientRecord = fields.objectOf({
  name: fields.requiredString,
  product: fields.optional(fields.readString),
  ensemble: fields.requiredString,
  aliasedServers: fields.optional(fields.listOf(fields.readString)),
  servers: fields.listOf(fields.readString),
  path: fields.readString,
  tls: fields.readBoolean,
  tlsVersions: fields.optional(fields.listOf(fields.readString)),
  user: fields.optional(fields.readString),
  timeout: fields.optional(fields.readInteger),
  maxBuffer: fields.optional(fields.readInteger),
});

export const readServiceRecord = fields.objectOf({
  name: fields.requiredString,
  program: fields.requiredString,
  role: fields.optional(fields.readString),
  instance: fields.optional(fields.readString),
  release: fields.optional(fields.readString),
  packaging: fields.optional(fields.readString),
  init: fields.optional(fields.readString),
  user: fields.optional(fields.readString),
  id: fields.optional(fields.readInteger),
  switchedOff: fields.optional(fields.readString),
  limits: fields.withDefault(fields.mapOf(fields.readString), {}),
  options: fields.withDefault(fields.mapOf(readRecordValue), {}),
  environment: fields.withDefault(fields.mapOf(readRecordText), {}),
  launch: fields.optional(fields.mapOf(fields.readString)),
  jvm: fields.withDefault(fields.listOf(readRecordText), []),
  peerCredentials: fields.optional(readPeerCredentials),
  ca: fields.optional(fields.readString),
  files: fields.optional(fields.readString),
  predecessor: fields.optional(readPredecessor),
  clients: fields.optional(fields.listOf(readClientRecord)),
  access: fields.optional(fields.mapOf(fields.mapOf(readRecordText))),
  ensembles: fields.optional(fields.mapOf(fields.readString)),
  aliasedServers: fields.optional(fields.listOf(fields.readString)),
  consents: fields.optional(fields.listOf(fields.readString)),
  references: fields.optional(fields.mapOf(fields.readString)),
  joined: fields.optional(fields.readInteger),
});

export const readBundleRecord = fields.objectOf({
  name: fields.requiredString,
  service: fields.optional(fields.readString),
  settings: fields.withDefault(fields.mapOf(readRecordText), {}),
  files: fields.optional(fields.readString),
});

export const readLineFormat = fields.objectOf({
  format: fields.optional(fields.readPositive),
});

export const readLineFields = fields.objectOf({
  node: fields.requiredString,
  address: fields.optional(fields.readString),
  os: fields.optional(fields.readString),
  unreached: fields.optional(fields.readDate),
  cluster: fields.optional(fields.readString),
  ended: fields.optional(fields.readDate),
  seen: fields.optional(fields.readString),
});

export const readEndedService = fields.objectOf({
  name: fields.requiredString,
  instance: fields.optional(fields.readString),
});
