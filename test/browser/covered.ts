import type { Page } from '@playwright/test';
import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A drawn element. Parts of the same item, such as a tag and its frame, may touch each other. */
interface DrawnPart {
  readonly said: string;
  readonly thing: number;
  readonly box: Box;
  /** For a vote tally, the server on whose rim it lies. */
  readonly owner: number;
}

interface Disc {
  readonly thing: number;
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** The cluster as drawn, in its own px, before presentation mode scales it. */
interface DrawnCluster {
  readonly room: Box;
  readonly parts: readonly DrawnPart[];
  /** The labels inside servers and clients. */
  readonly names: readonly DrawnPart[];
  readonly texts: readonly DrawnPart[];
  readonly discs: readonly Disc[];
  /** The glyphs of messages, and the words on them, from bottom to top. */
  readonly glyphs: readonly DrawnPart[];
  readonly payloads: readonly DrawnPart[];
  /** The total number of messages that the glyphs represent. */
  readonly messages: number;
  /** The addresses of the servers that have a vote tally. */
  readonly tallies: readonly string[];
}

/** Lists the problems in the current drawing of a world: missing, covered or clipped elements. */
export async function findClusterDrawingProblems(page: Page, world: World, isStop = false): Promise<string[]> {
  const drawn = await page.evaluate(measureCluster);
  if (drawn === null) return ['no cluster is on show'];
  const hidden = await page.evaluate(findHiddenElements);
  return [
    ...new Set([
      ...findMissing(drawn, world, isStop),
      ...findOverlaps(drawn),
      ...findCoveredByMessages(drawn),
      ...findClipped(drawn),
      ...hidden,
      ...(await page.evaluate(findShapelessServers)),
    ]),
  ];
}

/**
 * Lists what is hard to read even though no two boxes overlap: a label on a message's arrow, words on the rim of their
 * server, and in the server table a text that leaves its cell, is cut short or lies on another.
 */
export async function findIllegibleLabels(page: Page): Promise<string[]> {
  return [...new Set([...(await page.evaluate(findCrossedLabels)), ...(await page.evaluate(findCutTableTexts))])];
}

/** Runs in the page. */
function findCrossedLabels(): string[] {
  const svg = document.querySelector('.cluster-drawing');
  if (svg === null) return [];
  // Letters are less tall than their bounding boxes.
  const getInk = (text: Element): DOMRect => {
    const { x, y, width, height } = text.getBoundingClientRect();
    return new DOMRect(x + 1, y + 0.25 * height, width - 2, 0.5 * height);
  };
  const contains = ({ left, right, top, bottom }: DOMRect, { x, y }: DOMPoint): boolean =>
    x > left && x < right && y > top && y < bottom;
  const listPoints = (path: SVGPathElement): DOMPoint[] =>
    Array.from({ length: Math.floor(path.getTotalLength() / 2) }, (_, index) =>
      path.getPointAtLength(2 * index).matrixTransform(path.getScreenCTM() ?? undefined),
    );

  const problems: string[] = [];
  const arrowPoints = [...svg.querySelectorAll<SVGPathElement>('.road > path, .road-arrived')].flatMap(listPoints);
  for (const label of svg.querySelectorAll('.ring-note text, .message-name')) {
    const ink = getInk(label);
    if (arrowPoints.some((point) => contains(ink, point))) problems.push(`"${label.textContent}" covers an arrow`);
  }

  for (const server of svg.querySelectorAll('.server-node')) {
    // The last circle of a disc is its inside. A candidate's is the dashed rim itself.
    const inside = [...server.querySelectorAll('.server-disc > circle')].at(-1)?.getBoundingClientRect();
    if (inside === undefined) continue;
    const radius = inside.width / 2;
    for (const label of server.querySelectorAll('text')) {
      const { left, right, top, bottom } = getInk(label);
      const across = Math.max(inside.x + radius - left, right - inside.x - radius);
      const down = Math.max(inside.y + radius - top, bottom - inside.y - radius);
      if (Math.hypot(across, down) > radius) problems.push(`"${label.textContent}" covers the rim of its server`);
    }
  }
  return problems;
}

/** Runs in the page. */
function findCutTableTexts(): string[] {
  const problems: string[] = [];
  for (const cell of document.querySelectorAll('.log-table .log-cell')) {
    const frame = cell.querySelector('rect');
    if (frame === null || cell.querySelector('.replaced-entry') !== null) continue;
    const box = frame.getBoundingClientRect();
    const radius = Number(frame.getAttribute('rx'));

    for (const text of cell.querySelectorAll('text')) {
      const { left, right, top, height } = text.getBoundingClientRect();
      // Towards its top and bottom, a round cell is narrower.
      const depth = Math.min(top + 0.25 * height - box.top, box.bottom - top - 0.75 * height);
      const inset = depth >= radius ? 0 : radius - Math.sqrt(Math.max(0, radius ** 2 - (radius - depth) ** 2));
      const isOutside = depth < 0 || left < box.left + inset || right > box.right - inset;
      if (isOutside || text.textContent.endsWith('…')) problems.push(`its cell cuts "${text.textContent}"`);
    }
  }

  const texts = [...document.querySelectorAll('.log-table text')]
    .filter((text) => text.closest('.leaving-entry') === null)
    .map((text) => ({ said: text.textContent, box: text.getBoundingClientRect() }));
  for (const [index, { said, box }] of texts.entries()) {
    for (const other of texts.slice(index + 1)) {
      const width = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
      const apart = Math.abs(box.top + box.bottom - other.box.top - other.box.bottom) / 2;
      if (width > 1 && apart < 9) problems.push(`"${said}" lies on "${other.said}"`);
    }
  }
  return problems;
}

/** Checks that overlaps were not avoided by omitting vote tallies or, outside a scene's stops, messages. */
function findMissing({ messages, tallies }: DrawnCluster, world: World, isStop: boolean): string[] {
  const sent = messagesInFlight(world).length;
  const candidates = world.hosts.filter(
    ({ up, state }) => up && state.kind === 'server' && state.raft.role.endsWith('candidate'),
  );
  return [
    ...(messages === sent || isStop ? [] : [`${messages} of ${sent} messages are drawn`]),
    ...candidates
      .filter(({ address }) => !tallies.includes(String(address)))
      .map(({ address }) => `S${address} has no votes`),
  ];
}

/** Runs in the page. Returns the texts and messages that are outside the viewport or under another element. */
function findHiddenElements(): string[] {
  return [...document.querySelectorAll('.cluster-drawing :is(text, .message-body)')].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const over = document.elementFromPoint(x + width / 2, y + height / 2);
    return over?.closest('.cluster-view')
      ? []
      : [`the cluster is hidden by ${over?.getAttribute('class') ?? 'the edge'}`];
  });
}

/** Runs in the page, where a style sheet can take a server's outline or fill away. */
function findShapelessServers(): string[] {
  return [...document.querySelectorAll('.server-node')].flatMap((server) => {
    const shapes = [...server.querySelectorAll('circle.timer-arc, .server-disc > *')].filter((shape) =>
      shape.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
    );
    const hasPaint = (part: 'stroke' | 'fill', shape: Element): boolean => getComputedStyle(shape)[part] !== 'none';
    const isGap = (shape: Element): boolean => shape.getAttribute('stroke') === 'var(--surface-page)';
    const isWhole =
      shapes.some((shape) => hasPaint('fill', shape)) &&
      shapes.some((shape) => hasPaint('stroke', shape) && !isGap(shape));
    return isWhole ? [] : [`${server.textContent} has no outline or no fill`];
  });
}

/** Strokes and letters are slightly smaller than their bounding boxes. */
const TOLERANCE_PX = 1.5;

function overlap(a: Box, b: Box): boolean {
  return (
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 * TOLERANCE_PX &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2 * TOLERANCE_PX
  );
}

function overlapsDisc({ left, right, top, bottom }: Box, { x, y, radius }: Disc): boolean {
  const aside = Math.max(0, left + TOLERANCE_PX - x, x - right + TOLERANCE_PX);
  const upright = Math.max(0, top + TOLERANCE_PX - y, y - bottom + TOLERANCE_PX);
  return Math.hypot(aside, upright) < radius - TOLERANCE_PX;
}

function findOverlaps({ parts, names, discs }: DrawnCluster): string[] {
  return parts.flatMap((part, index) => [
    ...discs
      .filter((disc) => disc.thing !== part.thing && disc.thing !== part.owner && overlapsDisc(part.box, disc))
      .map((disc) => `${part.said} is on ${disc.name}`),
    ...parts
      .slice(index + 1)
      .filter((other) => other.thing !== part.thing && overlap(part.box, other.box))
      .map((other) => `${part.said} touches ${other.said}`),
    ...names
      .filter((name) => !part.said.startsWith('client') && overlap(name.box, part.box))
      .map((name) => `${part.said} covers ${name.said}`),
  ]);
}

/** Messages stay on their paths, so they may lie on each other and on shapes. At rest, they leave names and words free. */
function findCoveredByMessages({ glyphs, payloads, parts, names }: DrawnCluster): string[] {
  const messageNames = parts.filter(({ said }) => said.startsWith('name of'));
  return glyphs.flatMap((glyph) =>
    [...names, ...messageNames, ...payloads.filter(({ thing }) => thing < glyph.thing)]
      .filter(({ box }) => overlap(box, glyph.box))
      .map(({ said }) => `${glyph.said} covers ${said}`),
  );
}

function findClipped({ room, parts, glyphs, texts }: DrawnCluster): string[] {
  return [...parts, ...glyphs, ...texts]
    .filter(
      ({ box }) =>
        box.left < room.left - 1 ||
        box.right > room.right + 1 ||
        box.top < room.top - 1 ||
        box.bottom > room.bottom + 1,
    )
    .map(({ said }) => `${said} is cut off`);
}

/** Runs in the page. */
function measureCluster(): DrawnCluster | null {
  const svg = document.querySelector<SVGSVGElement>('.cluster-drawing');
  if (!svg?.querySelector('.server-node')) return null;
  const zoom = svg.getScreenCTM()?.a ?? 1;
  const boxOf = (element: Element): DOMRect => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return new DOMRect(x / zoom, y / zoom, width / zoom, height / zoom);
  };
  const things = [
    ...svg.querySelectorAll<SVGElement>(
      '.server-node, .client-node, .message, .message-name, .ring-note, .cut-mark, .lost',
    ),
  ];
  const thingOf = (element: Element): number => things.findIndex((thing) => thing.contains(element));
  const partsOf = (selector: string, what: string): DrawnPart[] =>
    [...svg.querySelectorAll(selector)].flatMap((element) => {
      const { left, right, top, bottom } = boxOf(element);
      const thing = thingOf(element);
      const said = `${what} ${things[thing]?.dataset['message'] ?? element.textContent}`;
      const candidate = element.closest('.tally')?.getAttribute('data-of');
      const owner = things.findIndex((node) => node.matches(`.server-node[data-server="${candidate}"]`));
      return right > left ? [{ said, thing, owner, box: { left, right, top, bottom } }] : [];
    });
  const discs = [...svg.querySelectorAll('.server-node')].map((node): Disc => {
    const circle = node.querySelector('.timer-arc') ?? node.querySelector('.server-disc > *') ?? node;
    const { left, top, width } = boxOf(circle);
    const name = node.querySelector('.server-name')?.textContent ?? '';
    return { thing: thingOf(node), name, x: left + width / 2, y: top + width / 2, radius: width / 2 };
  });
  // Letters are less tall than their bounding boxes.
  const trimToLetters = ({ box, ...part }: DrawnPart): DrawnPart => {
    const trim = (box.bottom - box.top) * 0.22;
    return { ...part, box: { ...box, top: box.top + trim, bottom: box.bottom - trim } };
  };
  const { left, right, top, bottom } = boxOf(svg);
  return {
    room: { left, right, top, bottom },
    parts: [
      ...partsOf('.message-name', 'name of').map(trimToLetters),
      ...partsOf('.cut-mark circle, .lost', 'sign'),
      ...partsOf('.client-box', 'client'),
      ...partsOf('.ring-note > *', 'words'),
    ],
    names: partsOf('.server-name, .server-role, .server-term, .client-name', 'name').map(trimToLetters),
    texts: partsOf('text', 'text'),
    discs,
    glyphs: partsOf('.message-body', 'message'),
    // The question mark of an unknown outcome is a symbol like a reply's tick, so another message may lie on it.
    payloads: partsOf('.message-body text:not(.answer-symbol)', 'words of').map(trimToLetters),
    messages: things.reduce((sum, { dataset }) => sum + Number(dataset['count'] ?? 0), 0),
    tallies: things.filter((thing) => thing.matches('.tally')).map(({ dataset }) => dataset['of'] ?? ''),
  };
}
