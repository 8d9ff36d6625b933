import { createWeakCache } from '#base/memoize.ts';
import { describeLine, getLineComment } from '#languages/code/describe/code-lines.ts';
import type { Line } from '#languages/code/model/language/lines.ts';
import { getFunctionName, type Listing } from '#languages/code/model/listing.ts';
import { CLAUSES, findClauseForRule } from '#languages/code/model/paths/clauses.ts';
import { LISTED_SWITCHES, type ListedSwitch } from '#languages/code/model/source/switches.ts';
import type { ListingTexts } from '#languages/code/texts/listing.ts';
import { SearchIndex } from '#page/search/search-index.ts';
import type { SearchDocument } from '#page/store/search-entry.ts';
import type { RuleName } from '#raft/rules/catalog.ts';

type LineIndex = SearchIndex<SearchDocument & { readonly line: Line }>;

const MAX_RANKED_MATCHES = 12;
/** People look for where something happens more often than for the condition before it. */
const OUTCOME_BOOST = 1.5;

const cacheIndex = createWeakCache<Listing, LineIndex>();

/** Finds all lines whose code contains the query, and then those whose words match it best. */
export function searchLines(listing: Listing, query: string, texts: ListingTexts): Line[] {
  const wanted = query.trim().toLowerCase();
  const literal = listing.lines.filter(({ code }) => code.toLowerCase().includes(wanted));

  const { matches } = cacheIndex(listing, [texts], () => buildIndex(listing, texts)).search(query);
  const ranked = matches.slice(0, MAX_RANKED_MATCHES).map(({ document }) => document.line);
  return [...new Set([...literal, ...findRespelledLines(listing, query), ...ranked])];
}

/** Finds an expression in another notation by its names, such as Figure 2's `log[N].term == currentTerm`. */
function findRespelledLines({ lines }: Listing, query: string): Line[] {
  if (!/[[=<>]/.test(query)) return [];

  const listWords = (code: string): string[] => splitIdentifiers(code).toLowerCase().trim().split(' ');
  const wanted = listWords(query);
  return lines.filter(({ code }) => wanted.every((word) => listWords(code).includes(word)));
}

/** Returns the switch that the query names, such as "pre-vote", if the listing lacks its lines. */
export function findMissingSwitch({ lines }: Listing, query: string, texts: ListingTexts): ListedSwitch | undefined {
  const normalize = (text: string): string =>
    text
      .toLowerCase()
      .replace(/[\s_-]/g, '')
      .replace(/s$/, '');
  const wanted = normalize(query);
  const named = LISTED_SWITCHES.find((name) => [name, texts.listing.switches[name]].map(normalize).includes(wanted));

  const isListed = lines.some(
    ({ addedBy, code }) => (addedBy?.kind === 'switch' && addedBy.name === named) || normalize(code).includes(wanted),
  );
  return isListed ? undefined : named;
}

function buildIndex(listing: Listing, texts: ListingTexts): LineIndex {
  const index: LineIndex = new SearchIndex();

  for (const line of listing.lines) {
    index.add({
      line,
      titles: [splitIdentifiers(line.code), getLineComment(line, texts) ?? ''],
      summary: [describeLine(line, listing, texts), getFunctionName(listing, line.id)],
      boost: line.isOutcome ? OUTCOME_BOOST : 1,
    });
  }
  return index;
}

function splitIdentifiers(code: string): string {
  return code.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/\W+/g, ' ');
}

/** Returns the line that decides or states a rule, or else another rule of the same clause. */
export function findLineOfRule({ lines }: Listing, rule: RuleName): Line | undefined {
  const clause = findClauseForRule(rule);
  const related: readonly RuleName[] = clause === undefined ? [] : CLAUSES[clause].rules;
  const statements = lines.filter(({ statement }) => statement.kind !== 'declaration');

  return (
    statements.find((line) => line.rule === rule && line.holdsFor !== null) ??
    statements.find((line) => line.rule === rule) ??
    statements.find((line) => related.includes(line.rule))
  );
}
