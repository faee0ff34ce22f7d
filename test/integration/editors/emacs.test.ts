// The Emacs mode highlights and indents cluster files. The tests don't need eglot, which may not be installed.
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { strictFolder } from "../../helpers/folder.ts";
import { drawMarked } from "../../helpers/marked.ts";
import { run } from "../../helpers/installed.ts";
import { lacks } from "../../helpers/needs.ts";
import { formattedClusterFiles, unindent } from "./formatted-files.ts";
import { coloredText, coloredWords, nameIn } from "../../helpers/colors.ts";

const isInstalled = !lacks("emacs");
const mode = join(import.meta.dirname, "../../../editors/emacs/mesos-mode.el");

/** Evaluates an expression with the compiled mode in a directory with these files, and returns its output. */
function runEmacs(files: Readonly<Record<string, string>>, script: string): { folder: string; printed: string } {
  const folder = strictFolder(files);
  copyFileSync(mode, join(folder, "mesos-mode.el"));
  const start = `(setq byte-compile-error-on-warn t make-backup-files nil default-directory "${folder}/")
(unless (byte-compile-file "mesos-mode.el") (kill-emacs 1))
(load (expand-file-name "mesos-mode.elc") nil t)
`;
  writeFileSync(join(folder, "script.el"), start + script);
  const { status, stdout, stderr } = run("emacs", ["-Q", "--batch", "-l", join(folder, "script.el")]);
  expect({ status, stderr: status === 0 ? "" : stderr }).toEqual({ status: 0, stderr: "" });
  return { folder, printed: stdout };
}

test.skipIf(!isInstalled)("the mode compiles without warnings and is used for cluster files", () => {
  const { printed } = runEmacs(
    { "cluster.mesos": "masters on m1\n", "eglot.el": "(defvar eglot-server-programs nil)\n(provide 'eglot)\n" },
    `(setq print-escape-newlines t)
(load (expand-file-name "eglot.el") nil t)
(find-file "cluster.mesos")
(goto-char (point-min))
(comment-line 1)
(princ (format "%s %S %S" major-mode (buffer-string) eglot-server-programs))`,
  );
  expect(printed).toBe('mesos-mode "# masters on m1\\n" ((mesos-mode "mesosc" "lsp" "--stdio"))');
});

test.skipIf(!isInstalled)("highlights every word of the language", () => {
  const places = coloredWords.map(({ line, column, length }) => `(${line} ${column} ${length})`).join(" ");
  const { printed } = runEmacs(
    { "cluster.mesos": coloredText },
    `(find-file "cluster.mesos")
(font-lock-ensure)
(dolist (place '(${places}))
  (goto-char (point-min))
  (forward-line (1- (nth 0 place)))
  (forward-char (1- (nth 1 place)))
  (let (faces)
    (dotimes (at (nth 2 place))
      (push (format "%s" (get-text-property (+ (point) at) 'face)) faces))
    (princ (concat (mapconcat #'identity (delete-dups faces) "/") "\\n"))))`,
  );
  const found = printed.replace(/font-lock-|-face/g, "").split("\n");
  const actual = coloredWords.map((mark, index) => ({ ...mark, label: found[index] ?? "" }));
  const wanted = coloredWords.map((mark) => ({ ...mark, label: nameIn("emacs", mark.label) }));
  expect(drawMarked(coloredText, actual)).toBe(drawMarked(coloredText, wanted));
});

test.skipIf(!isInstalled)("indents like `mesosc fmt`", () => {
  const files = Object.fromEntries(
    formattedClusterFiles.flatMap(([, text], index) => [
      [`kept-${index}.mesos`, text],
      [`flush-${index}.mesos`, unindent(text)],
    ]),
  );
  const { folder } = runEmacs(
    files,
    `(dolist (file (directory-files "." t "\\\\.mesos\\\\'"))
  (find-file file)
  (indent-region (point-min) (point-max))
  (save-buffer)
  (kill-buffer))`,
  );
  for (const [index, [place, text]] of formattedClusterFiles.entries()) {
    expect(readFileSync(join(folder, `kept-${index}.mesos`), "utf8"), place).toBe(text);
    expect(readFileSync(join(folder, `flush-${index}.mesos`), "utf8"), place).toBe(text);
  }
});
