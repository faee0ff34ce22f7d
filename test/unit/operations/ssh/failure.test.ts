import { expect, test } from "vitest";
import { loginFailure } from "../../../../src/operations/ssh/failure.ts";

test.each([
  ["sudo: a password is required", "MESOSC_SUDO_PASSWORD"],
  ["sudo-rs: interactive authentication is required", "MESOSC_SUDO_PASSWORD"],
  ["ops is not in the sudoers file.", "allow the user"],
  ["sudo-rs: I'm sorry ops. I'm afraid I can't do that", "allow the user"],
  ["sudo: I'm sorry ops. I'm afraid I can't do that", "allow the user"],
])("the help for `%s`", (message, help) => {
  expect(loginFailure(`${message}\n`, { jump: undefined, proxy: undefined }).help).toContain(help);
});
