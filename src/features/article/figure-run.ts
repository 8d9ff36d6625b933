import { stateHash } from '#engine/cluster/encode.ts';
import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { RunPosition } from '#picture/figure-input.ts';
import type { Point, Size } from '#picture/layout/point.ts';
import { roundToTenth } from '#picture/marks/mark.ts';
import { appendLinkScreen, encodeRunLink, encodeStartLink } from '#scenario/links/link.ts';
import { loadProtocol, protocolTextsPort } from '#scenario/protocols.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { loadProtocolTexts } from '#texts/protocols/load.ts';
import type { FigureRun } from './model/figure.ts';
import type { FigureFile } from './model/figure-file.ts';

/** What the static and the live version of a figure have in common. */

const FILES = import.meta.glob<FigureFile & Pick<Scenario, 'lesson'>>('./figures/*.json', {
  eager: true,
  import: 'default',
});

protocolTextsPort.provide(() => loadProtocolTexts('en'));

/** Returns a figure's file, after loading the small protocol that it runs, if any. */
export async function loadFigure(name: string): Promise<FigureFile> {
  const file = FILES[`./figures/${name}.json`];
  if (file === undefined) throw new Error(`The article shows the figure "${name}", but figures/ has no such file`);
  await loadProtocol(file);

  const { scenarioOf, ...own } = file;
  return scenarioOf === undefined ? file : { ...(await loadFigure(scenarioOf)), ...own };
}

export function getMoment({ timeline }: FigureRun, atMs: number): RunPosition {
  const atUs = Math.round(atMs * 1000);
  return { step: timeline.index.stepAt(atUs), atUs };
}

/** Returns the address, relative to the article, that opens the end of a figure's run in the debugger. */
export async function buildDebuggerLink(run: FigureRun): Promise<string> {
  const { scenario, timeline, file } = run;
  const { step, atUs } = getMoment(run, file.figure.endMs);
  const position = { step, offsetUs: atUs - timeline.index.atUs(step) };
  const link = { scenario, position, fingerprint: stateHash(timeline.worldAt(step)), branch: null, view: {} };
  const screen = { panes: { isOpen: true, tabs: [] } };
  return `../${await appendLinkScreen(await encodeRunLink(link, deflateCompression), screen, deflateCompression)}`;
}

/** Returns the address, relative to the article, that opens a rule in its editor and searches for a run that breaks it. */
export async function buildRuleLink(rule: CustomRuleName, source: string): Promise<string> {
  const scenario: Scenario = { raftlight: 1, servers: 3, rules: { [rule]: source } };
  return `../${await encodeStartLink(scenario, { rule }, deflateCompression)}`;
}

export function formatValue(value: string | number, unit?: string): string {
  return unit === undefined ? String(value) : `${value} ${unit}`;
}

/** Returns the CSS properties that centre an element on a point of a panel, whatever the panel's scale. */
export function toPanelPosition({ x, y }: Point, { width, height }: Size): { left: string; top: string } {
  return { left: `${roundToTenth((100 * x) / width)}%`, top: `${roundToTenth((100 * y) / height)}%` };
}

/** Returns the id of a figure's control, which is also the name of its field. */
export function getControlId(name: string, index: number): string {
  return `control-${name}-${index}`;
}
