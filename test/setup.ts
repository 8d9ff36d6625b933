import '@testing-library/jest-dom/vitest';
import { cleanup, configure } from '@testing-library/react';
import { afterEach, beforeEach, vi } from 'vitest';
import { providePagePorts } from '#page/extensions.ts';
import { startTestPage, stopTestPage } from './page/test-page.ts';

// Simulates a large screen with a mouse, and with reduced motion, so that a step completes immediately. Modules query
// this when they load, so it is set before the imports.
vi.hoisted(() => {
  Object.assign(window, {
    matchMedia: (query: string) => ({
      matches: !/coarse|dark|forced/.test(query),
      addEventListener: () => undefined,
      removeEventListener: () => undefined,
    }),
  });
});

configure({ asyncUtilTimeout: Number(process.env['TEST_WAIT_MS']) });

// A test file may load the interpreter while it is imported, which is before its first test.
providePagePorts();
beforeEach(() => startTestPage());

afterEach(async () => {
  cleanup();
  stopTestPage();

  // The browser keeps these when a page ends.
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '/');

  // A module that loaded after the last test would find no DOM.
  await vi.dynamicImportSettled();
});

// jsdom's frames share one timer. If that is a fake one when a test ends, no later test of the worker gets a frame.
const FRAME_MS = 16;
const { setTimeout: setRealTimeout, clearTimeout: clearRealTimeout } = globalThis;
window.requestAnimationFrame = (callback) => Number(setRealTimeout(() => callback(performance.now()), FRAME_MS));
window.cancelAnimationFrame = (frame) => clearRealTimeout(frame);

// jsdom lacks these methods of dialogs, images, popovers, scrolling, ranges and SVG elements.
HTMLDialogElement.prototype.showModal = function showModal() {
  this.open = true;
};
HTMLDialogElement.prototype.close = function close() {
  this.open = false;
  // As in a browser, the event is dispatched asynchronously.
  queueMicrotask(() => this.dispatchEvent(new Event('close')));
};
Object.assign(HTMLImageElement.prototype, { decode: () => Promise.resolve() });
Object.assign(Element.prototype, { scrollTo: () => undefined });
Object.assign(HTMLElement.prototype, { hidePopover: () => undefined });
Object.assign(Range.prototype, { getClientRects: () => [] });
// Without layout no size ever changes. Tests that need sizes use stub-element-size.ts.
window.ResizeObserver = class {
  observe = () => undefined;
  unobserve = () => undefined;
  disconnect = () => undefined;
};
// user-event's clipboard stub takes items, whose texts may come later.
Object.assign(window, {
  ClipboardItem: class {
    readonly types: string[];
    readonly getType: (type: string) => Promise<Blob | undefined>;
    constructor(blobs: Record<string, Promise<Blob>>) {
      this.types = Object.keys(blobs);
      this.getType = async (type) => blobs[type];
    }
  },
});
// Nothing ever scrolls into view, either.
Object.assign(window, { IntersectionObserver: window.ResizeObserver });
// Animations start but never finish.
Object.assign(Element.prototype, { animate: () => ({ cancel: () => undefined }) });
Object.assign(SVGElement.prototype, {
  setPointerCapture: () => undefined,
  getScreenCTM: () => null,
  getBBox: () => new DOMRect(),
});

/**
 * The elements that are blocks by default, which determines how their text is joined in accessible names.
 * Testing Library trims each element's text, so `raft-text` is among them to keep its spaces.
 */
const BLOCKS =
  /^(address|article|aside|blockquote|dd|details|dialog|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]|header|hr|legend|li|main|nav|ol|p|pre|raft-text|section|summary|table|tbody|td|th|thead|tr|ul)$/;

/**
 * jsdom matches every style sheet rule against each element, which dominates the time of tests that query by role and
 * name. No test loads a style sheet, so only inline styles, `hidden` and the element type matter.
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
