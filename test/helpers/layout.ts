// Finds the layout faults of a web page. The functions are strings, because they run in the browser.

/**
 * Lists the examples that a reader can't see without scrolling sideways, and the words of tables that span several lines.
 * On a phone, aligned output may scroll, because wrapping would destroy its columns.
 */
export const layoutFaults = String.raw`() => {
  const faults = [];
  for (const box of document.querySelectorAll("html, pre, .cm-scroller, .tree button, [data-playground=home] [data-picture]")) {
    const mayScroll = innerWidth < 960 && box.matches(".aligned");
    if (box.scrollWidth > box.clientWidth && !mayScroll)
      faults.push("clipped " + box.localName + ": " + box.textContent.trim().slice(0, 60));
  }
  const range = document.createRange();
  for (const table of document.querySelectorAll("table")) {
    const texts = document.createTreeWalker(table, NodeFilter.SHOW_TEXT);
    for (let text; (text = texts.nextNode()); ) {
      // Prose can break after a hyphen, but a name or a flag can't.
      const words = text.parentElement.closest("code") === null ? /[\p{L}\p{N}_]+/gu : /\S+/g;
      for (const { 0: word, index } of text.data.matchAll(words)) {
        range.setStart(text, index);
        range.setEnd(text, index + word.length);
        if (new Set(Array.from(range.getClientRects(), ({ top }) => top)).size > 1) faults.push("broken word: " + word);
      }
    }
  }
  return faults;
}`;

/**
 * Lists the faults of the pages that have examples or tables. Showing them in the current document, without their
 * images and the links to all pages, is much faster than navigating.
 */
export const layoutFaultsOfPages = `async (paths) => {
  const faults = [];
  // With all pages at hand, the loop doesn't yield, so the browser paints none of them.
  const pages = await Promise.all(paths.map(async (path) => [path, await (await fetch(path)).text()]));
  for (const [path, html] of pages) {
    if (!/<(pre|table)[ >]/.test(html)) continue;
    const { body } = new DOMParser().parseFromString(html, "text/html");
    for (const element of body.querySelectorAll("img, .side details")) element.remove();
    document.body.replaceWith(body);
    faults.push(...(${layoutFaults})().map((fault) => path + ": " + fault));
  }
  return faults;
}`;
