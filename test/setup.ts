import '@testing-library/jest-dom/vitest';
import { cleanup, configure } from '@testing-library/react';
import { afterEach, beforeAll, beforeEach, vi } from 'vitest';
import { appStore } from '../src/page/state/hooks.ts';
import { loadMessages } from '../src/texts/index.ts';
import '../src/page/state/whole-engine.ts';
import { closeDialog } from '../src/page/state/open-dialog.ts';
import { closeMenu } from '../src/page/state/open-menu.ts';
import { closeRoute } from '../src/page/state/route.ts';
import { registerTools } from '../src/page/state/tool.ts';
import { TOOLS } from '../src/tools/list.ts';

registerTools(TOOLS);

// A limit, not a measure: a panel is loaded when it is first shown, and a machine may be busy.
configure({ asyncUtilTimeout: 60_000 });

// Tests look at panels that come later: their words have to be there.
beforeAll(() => loadMessages('en'));

// A step is taken at once.
beforeEach(() => {
  appStore.playhead.reducedMotion = () => true;
});

// Test files share the modules of the page and the browser, and with them what is open, kept and still being loaded. A
// part that came after the last test would find no page.
afterEach(async () => {
  cleanup();
  closeDialog();
  closeMenu();
  appStore.setState({ view: {}, playing: false });
  closeRoute();
  localStorage.clear();
  sessionStorage.clear();
  await vi.dynamicImportSettled();
});

// A large screen with a mouse. Modules ask for it when they are loaded, so it is the same in all tests.
Object.assign(window, {
  matchMedia: (query: string) => ({
    matches: !/coarse|prefers/.test(query),
    addEventListener: () => undefined,
    removeEventListener: () => undefined,
  }),
});

// jsdom has dialogs, scrolling and drawings, but not these methods of them.
HTMLDialogElement.prototype.showModal = function showModal() {
  this.open = true;
};
HTMLDialogElement.prototype.close = function close() {
  this.open = false;
  // As in a browser, the event comes later.
  queueMicrotask(() => this.dispatchEvent(new Event('close')));
};
Object.assign(Element.prototype, { scrollTo: () => undefined, scrollIntoView: () => undefined });
// A motion begins and never ends.
Object.assign(Element.prototype, { animate: () => ({ cancel: () => undefined }) });
Object.assign(SVGElement.prototype, {
  setPointerCapture: () => undefined,
  getScreenCTM: () => null,
  getBBox: () => new DOMRect(),
});

/** How the browser lays out an element by itself, which decides how its words are joined in its name. */
const BLOCKS =
  /^(address|article|aside|blockquote|dd|details|dialog|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]|header|hr|legend|li|main|nav|ol|p|pre|section|summary|table|tbody|td|th|thead|tr|ul)$/;

/**
 * jsdom goes through every rule of every style sheet for each element, which takes most of the time of a test that looks
 * for roles and names. No test loads a style sheet: what is left are inline styles, `hidden` and the kind of the element.
 */
window.getComputedStyle = (element) => {
  const { style } = element as HTMLElement;
  const isGone = element.hasAttribute('hidden') || (element.localName === 'dialog' && !element.hasAttribute('open'));
  const display = isGone ? 'none' : style.display || (BLOCKS.test(element.localName) ? 'block' : 'inline');
  const read = (name: string): string => (name === 'display' ? display : style.getPropertyValue(name));
  return new Proxy(style, {
    get: (_, name) =>
      name === 'getPropertyValue' ? read : read(String(name).replace(/[A-Z]/g, (c) => `-${c.toLowerCase()}`)),
  });
};
