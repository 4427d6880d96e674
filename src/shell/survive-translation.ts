/**
 * Keeps React working while the browser translates the page.
 *
 * Chrome replaces text nodes by `<font>` elements, Safari replaces them by new text nodes, and
 * Firefox rewrites and merges them. React keeps the old nodes, so it writes new text where nobody
 * sees it, and throws when it removes one. React leaves this to applications
 * (https://github.com/facebook/react/issues/11538), and the usual remedy only hides the exception.
 *
 * So we note which children an element had before it was translated, and put them back just before
 * the page changes any of them. The translator then finds new text, and translates it again. This
 * holds for every component.
 *
 * Safari's and Firefox's changes look just like React's. To tell them apart, we wrap the DOM methods
 * that React calls: a change of text that bypasses them is a translator's. Until the first such
 * change, the wrappers only discard their own mutation records.
 */

/** The children that the page gave to an element which is now translated. */
const ownChildren = new WeakMap<Node, readonly Node[]>();
/** The element in which each of those children belongs. */
const homes = new WeakMap<Node, Node>();
/** The original text of a text node, before the translator rewrote it. */
const ownTexts = new WeakMap<Node, string>();

let observer: MutationObserver | undefined;
let isTranslated = false;
/**
 * The `<font>` that a translator's script has just inserted, until it removes the text beside it.
 */
let newFont: Node | undefined;

/** Only a translator adds `<font>` elements; the page itself has none. */
const isFont = (node: Node): boolean => node.nodeName === "FONT";
const isText = (node: Node): node is Text => node instanceof Text;
const hasText = (node: Node): boolean => isText(node) || node.textContent !== "";
const nodesOf = (record: MutationRecord): Node[] => [...record.addedNodes, ...record.removedNodes];

/** Call this once, before the first rendering into `root`. */
export function surviveTranslation(root: Element): void {
  observer = new MutationObserver(noteTranslation);
  observer.observe(root, { subtree: true, childList: true, characterDataOldValue: true });
  guardChanges();
}

function changesText(record: MutationRecord): boolean {
  return isText(record.target) || nodesOf(record).some((node) => isText(node) || isFont(node));
}

/** The element whose text this change has affected, if any. */
function translatedParentOf(record: MutationRecord): Node | null {
  const { target } = record;
  if (isText(target)) return target.parentNode;
  return nodesOf(record).some(hasText) ? target : null;
}

/** Notes what the page was like before these changes, which have bypassed the wrappers. */
function noteTranslation(changes: readonly MutationRecord[]): void {
  if (changes.length === 0) return;
  // React changes the text in a `<textarea>` through `defaultValue`, which is not wrapped.
  const records = changes.filter(({ target }) => target.nodeName !== "TEXTAREA");
  isTranslated ||= records.some(changesText);
  if (!isTranslated) return;

  const before = new Map<Node, Node[]>();
  for (const record of records) {
    const { target, oldValue } = record;
    if (oldValue !== null && !ownTexts.has(target)) ownTexts.set(target, oldValue);
    const parent = translatedParentOf(record);
    if (parent !== null && !ownChildren.has(parent)) before.set(parent, [...parent.childNodes]);
  }

  for (const record of records.toReversed()) {
    const children = before.get(record.target);
    if (children !== undefined) undo(record, children);
  }

  for (const [parent, children] of before) {
    ownChildren.set(parent, children);
    for (const child of children) homes.set(child, parent);
  }
}

/** Turns the list of children after a change into the list before it. */
function undo(record: MutationRecord, children: Node[]): void {
  const { previousSibling, addedNodes, removedNodes } = record;
  const start = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1;
  children.splice(start, addedNodes.length, ...removedNodes);
}

/**
 * Puts an element's original children back. Those that are still in place are not moved, so that
 * they keep the focus.
 */
function restore(parent: Node): void {
  const children = ownChildren.get(parent);
  if (children === undefined) return;

  ownChildren.delete(parent);
  const own = new Set(children);
  for (const child of Array.from(parent.childNodes)) if (!own.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (isText(child)) child.data = ownTexts.get(child) ?? child.data;
    ownTexts.delete(child);
    if (child === next) {
      next = next.nextSibling;
    } else if (next === null) {
      (parent as Element).append(child);
    } else {
      next.before(child);
    }
  }
}

/** The node and its ancestors, as the page has arranged them. */
function lineageOf(node: Node): readonly Node[] {
  const lineage: Node[] = [];
  for (let at: Node | null = node; at !== null; at = homes.get(at) ?? at.parentNode) {
    lineage.push(at);
  }
  return lineage;
}

/** Makes one of the page's own changes to a node, on the untranslated original. */
function changeOriginal<T>(node: Node, change: () => T): T {
  noteTranslation(observer?.takeRecords() ?? []);
  if (isTranslated) {
    // A sentence is translated as a whole, and its inline elements may have been replaced by copies.
    for (const each of lineageOf(node)) restore(each);
  }
  const result = change();
  // Discard the records of our own changes, which must never be undone.
  observer?.takeRecords();
  return result;
}

/**
 * Whether a translator is making this change. One that is built into the browser never calls our
 * wrappers, but one that runs as a script in the page does.
 */
function isByTranslator(parent: Node, child: Node): boolean {
  const isBesideNewFont = newFont?.nextSibling === child || newFont?.previousSibling === child;
  newFont = isFont(child) && !isFont(parent) ? child : undefined;
  return isFont(parent) || isFont(child) || (isBesideNewFont && isText(child));
}

/** Wraps the methods and setters by which React changes children and text. */
function guardChanges(): void {
  const { prototype } = Node;
  for (const name of ["appendChild", "insertBefore", "removeChild"] as const) {
    const method = Reflect.get(prototype, name) as (...nodes: Node[]) => Node;
    Reflect.set(prototype, name, function (this: Node, child: Node, ...rest: Node[]): Node {
      const change = (): Node => method.call(this, child, ...rest);
      return isByTranslator(this, child) ? change() : changeOriginal(this, change);
    });
  }

  for (const name of ["nodeValue", "textContent"] as const) {
    const property = Object.getOwnPropertyDescriptor(prototype, name);
    Object.defineProperty(prototype, name, {
      set(this: Node, text: string) {
        const change = (): void => property?.set?.call(this, text);
        const { parentNode } = this;
        if (isFont(this)) {
          change();
        } else {
          changeOriginal(this, change);
        }

        // React writes an element's only text to whichever text node it finds there. If that was
        // the translator's, it has just been taken out.
        const wasTakenOut = parentNode !== null && this.parentNode === null;
        if (wasTakenOut && isText(this)) parentNode.textContent = text;
      },
    });
  }
}
