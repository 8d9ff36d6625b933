import { type CliIo, ExitCode } from '../../package/cli/io.ts';
import { texts } from '../../texts/en/texts.ts';
import { fillTemplate } from '../../texts/text.ts';
import { byUrgency, type ClusterResult, type Counted, type Kind, tally } from './model/own-raft/findings.ts';
import { checkTraces, TraceSource } from './model/own-raft/read-trace.ts';
import { shortName } from './model/read/file-lines.ts';
import { clusterName, differenceText, mistakeText, verdictOf } from './say/own-raft.ts';

type Wanted = { readonly files: readonly string[] } & Readonly<Record<'json' | 'markdown' | 'neutral', boolean>>;

const { ownRaft: words } = texts;

/** Checks traces of somebody's own Raft. For other files it gives a way to read them again, also from a pipe. */
export async function checkIfTrace({ files, json, markdown, neutral }: Wanted, io: CliIo): Promise<ExitCode | CliIo> {
  const sources = files.map(
    (path) => new TraceSource(path === '-' ? 'standard input' : shortName(path), io.readChunks(path)),
  );
  const others: TraceSource[] = [];
  for (const source of sources) if (!(await source.begin())) others.push(source);
  const unread = new Map(files.map((path, nth) => [path, sources[nth]?.allParts()]));
  if (others.length === sources.length) return { ...io, readChunks: (path) => unread.get(path) ?? io.readChunks(path) };
  for (const { name } of others) io.err(`${fillTemplate(words.noTrace, { file: name })}\n`);
  if (others.length > 0) return ExitCode.badInput;
  const found = await checkTraces(sources);
  const clusters = neutral ? found.map((one) => ({ ...one, names: one.names.map((_, nth) => `${nth + 1}`) })) : found;
  for (const { name, error } of sources) if (error !== null) io.err(`${fillTemplate(words.cutOff, { file: name })}\n`);
  const lines = linesOf(clusters, !neutral).map((line) => (markdown ? '    ' : '') + line.replace(/\p{Cc}/gu, ' '));
  io.out(`${json ? JSON.stringify(asJson(clusters), null, 2) : lines.join('\n')}\n`);
  if (clusters.some(({ dangers }) => dangers.length > 0)) return ExitCode.unsafe;
  return clusters.every(({ isJudged }) => isJudged) ? ExitCode.ok : ExitCode.badInput;
}

/** What matters most comes last, where the output of a test ends. */
function linesOf(clusters: readonly ClusterResult[], quotes: boolean): string[] {
  const [main] = clusters.toSorted(byUrgency);
  if (main === undefined) return [];
  const [first] = main.dangers;
  const name = (cluster: ClusterResult): string => clusterName(cluster, clusters.indexOf(cluster), texts);
  const others = clusters.filter((one) => clusters.length > 1 && (one !== main || first === undefined));
  const lines = others.map((cluster) => `${name(cluster)}: ${verdictOf(cluster, texts)}`);
  const sum = (what: 'outlived' | 'lines'): number => clusters.reduce((all, cluster) => all + cluster[what], 0);
  if (sum('outlived') > 0) lines.push(fillTemplate(words.outlived, { count: sum('outlived') }));
  const harmless = new Map<Kind, Counted>();
  for (const one of clusters.flatMap((cluster) => cluster.harmless)) tally(harmless, one, one.count);
  if (harmless.size > 0) lines.push(`${words.harmlessTitle}:`);
  for (const one of harmless.values())
    lines.push(
      `  ${fillTemplate(words.times, { ...one.place, count: one.count })}: ${differenceText(one, main, texts).did}`,
    );
  if (lines.length > 0) lines.push('');
  if (main.mistakes.length > 0) return [...lines, words.flawed, ...main.mistakes.map((one) => mistakeText(one, texts))];
  if (first === undefined) return [...lines, fillTemplate(words.fine, { lines: sum('lines') })];
  const { did, raft, rule, rows } = differenceText(first, main, texts);
  lines.push(`${name(main)}: ${fillTemplate(words.first, { place: fillTemplate(words.line, first.place) })}`);
  lines.push(`  ${did}`, `  ${raft}`, `  ${texts.ruleAndSource(rule)} (${rule}):`);
  for (const { label, value, inTrace } of rows)
    lines.push(`    ${label.padEnd(34)}${value}${inTrace === null ? '' : `  (${inTrace} ${words.fromZero})`}`);
  return [...lines, ...(quotes ? [`  ${first.place.text}`] : []), words.inPage];
}

function asJson(results: readonly ClusterResult[]) {
  const clusters = results.map((cluster) => {
    const { name, names: servers, lines, outlived, isJudged } = cluster;
    const told = (difference: Counted) => {
      const { kind, count, place, server } = difference;
      const { rows, ...said } = differenceText(difference, cluster, texts);
      const compared = Object.fromEntries(rows.map((row) => [row.name, row.value]));
      return { file: place.file, line: place.line, server: servers[server - 1], kind, count, ...said, compared };
    };
    const mistakes = cluster.mistakes.map(({ place, ...flaw }) => {
      return { file: place.file, line: place.line, ...flaw, text: mistakeText({ place, ...flaw }, texts) };
    });
    const [dangers, harmless] = [cluster.dangers.map(told), cluster.harmless.map(told)];
    return { name, servers, lines, outlived, isJudged, dangers, harmless, mistakes };
  });
  return { first: clusters.flatMap(({ dangers }) => dangers)[0] ?? null, clusters };
}
