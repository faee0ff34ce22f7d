// For archives and records of mesosc 0.11 and earlier, whose load check had no verdict for a mismatch of digests. It recorded `no`
// for a mismatch at the start of an epoch, and `unknown` for any other, so only the text identifies them.
// Without this, the servers that disagree with a diverged leader would be called corrupt, and their archives damaged.

const earlierMismatch =
  /a digest shows that transactions are missing|the data loads, but differs from the leader's digest/;

/** Returns today's description if the recorded problem is such a mismatch. backup/catalog.sh has the same texts. */
export function findEarlierMismatch(problem: string | undefined): string | undefined {
  return earlierMismatch.test(problem ?? "")
    ? "the data differs from the leader's, and either can be wrong"
    : undefined;
}
