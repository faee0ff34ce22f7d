// A sample of test/scenarios/clients.scenario.ts: real products connect with the settings that `client-config` prints.
import { testProduct } from "./matrix.ts";
import { kafka, patroni } from "./products.ts";

// By default, Kafka's library and this server have no TLS version in common.
testProduct(kafka, "3.9", "TLS and users", "protected");
testProduct(patroni, "3.8", "issued TLS and users", "protected");
