import type { Locator, Page } from '@playwright/test';
import { expect } from './fixture.ts';

/** An item on the page that the user can act on. */
export type PageTarget =
  | { readonly kind: 'server' | 'client'; readonly id: number }
  | { readonly kind: 'link'; readonly from: number; readonly to: number }
  /** The oldest in-flight message from one server to the other. */
  | { readonly kind: 'message'; readonly from: number; readonly to: number }
  /** An entry in a row of the logs. Rows are numbered from 1. */
  | { readonly kind: 'entry'; readonly row: number; readonly index: number; readonly term: number }
  | { readonly kind: 'event'; readonly step: number };

export function serverTarget(id: number): PageTarget {
  return { kind: 'server', id };
}

export function linkTarget(from: number, to: number): PageTarget {
  return { kind: 'link', from, to };
}

export function messageTarget(from: number, to: number): PageTarget {
  return { kind: 'message', from, to };
}

export function entryTarget(row: number, index: number, term: number): PageTarget {
  return { kind: 'entry', row, index, term };
}

/** The subject of a menu: an item, or the cluster as a whole. */
export type MenuSubject = PageTarget | 'cluster';

/** Returns the locator of a target. For small items, this is the element that receives pointer events. */
export function locateTarget(page: Page, subject: MenuSubject): Locator {
  if (subject === 'cluster') return page.locator('.cluster-drawing');
  switch (subject.kind) {
    case 'server':
      return page.locator(`.cluster-drawing [data-server="${subject.id}"]`);
    case 'client':
      return page.locator(`.cluster-drawing [data-client="${subject.id}"]`);
    case 'link':
      return page.locator(`[data-link="${subject.from} ${subject.to}"]`);
    case 'message':
      return page.locator(`[data-message^="${subject.from} ${subject.to} "]`).first();
    case 'entry':
      return page.locator(
        `[data-cell="${subject.row - 1} ${subject.index}"][data-entry="${subject.index} ${subject.term}"]`,
      );
    case 'event':
      return page.locator('.story-lines button').filter({ has: page.getByText(`#${subject.step}`, { exact: true }) });
  }
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns a point at which to click a target, once it exists, has stopped moving and is not covered. */
export async function findClickPoint(page: Page, subject: MenuSubject): Promise<Point> {
  const node = locateTarget(page, subject);
  const background = subject === 'cluster' ? await node.boundingBox() : null;
  if (background !== null) return { x: background.x + 12, y: background.y + 12 };
  const seen: (Point | null)[] = [];
  const probe = async () => seen[seen.push(await node.evaluate(getUncoveredCentre)) - 1];
  await expect.poll(probe, `a free spot on ${JSON.stringify(subject)}`).not.toBeNull();
  return seen.at(-1) as Point;
}

/** Runs in the page. Returns the centre of the element's hit area, or null while it is covered or moving. */
async function getUncoveredCentre(element: Element): Promise<Point | null> {
  const target = element.querySelector('.message-hit, .link-hit') ?? element;
  const middle = (): Point => {
    const { left, top, width, height } = target.getBoundingClientRect();
    return { x: left + width / 2, y: top + height / 2 };
  };
  const before = middle();
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const { x, y } = middle();
  if (x !== before.x || y !== before.y) return null;
  return element.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
}

export function locateMenuItem(page: Page, name: string): Locator {
  return page.getByRole('menuitem', { name, exact: true });
}
