import { diffArrays } from 'diff';
import * as v from 'valibot';
import { fail, ok, type Result } from '#base/result.ts';
import { LISTING_1 } from './listing-1.ts';
import { LISTING_2_EDITS } from './listing-2.ts';
import { LISTING_3_ROWS } from './listing-3.ts';

/** A program as its difference from a frozen listing (docs/reference/links.md). The text comes back exactly. */

const ROWS_1 = LISTING_1.trim().split('\n');
const ROWS_2 = applyEdits(ROWS_1, LISTING_2_EDITS) ?? [];

const toListing3 = (rows: readonly string[]): string[] => rows.map((row) => LISTING_3_ROWS.get(row) ?? row);

/** A link names a listing by its position here, counting from 1. Listing 3 comes without and with snapshots. */
const FROZEN_LISTINGS = [ROWS_1, ROWS_2, toListing3(ROWS_1), toListing3(ROWS_2)];

/** The letters of `noOpOnElection`, `conflictHint`, `preVote` and `checkQuorum`. */
const SWITCH_LETTERS = ['n', 'h', 'p', 'q'];

/** A positive number keeps so many rows, a negative one skips them, and a string is a new row. The rest is kept. */
type RowEdit = number | string;
type PackedCode = readonly [listing: number, switches: string, ...edits: RowEdit[]];

const integer = v.pipe(v.number(), v.safeInteger());
const packedCodeSchema = v.tupleWithRest([integer, v.string()], v.union([integer, v.string()]));

/** A diff takes quadratic time in the number of changed rows. A text with more than these is stored whole. */
const MAX_CHANGED_ROWS = 1000;

function listRows(listing: readonly string[], switches: string): string[] {
  const rows: string[] = [];

  for (const annotated of listing) {
    const [row = '', condition] = annotated.split(' @');
    if (condition !== undefined && condition.startsWith('+') !== switches.includes(condition.slice(1))) continue;

    if (!row.startsWith(' ') && rows.length > 0) rows.push('');
    rows.push(row);
  }
  return [...rows, ''];
}

/** Uses the listing that gives the shortest result. */
export function packCode(text: string): PackedCode {
  const candidates = FROZEN_LISTINGS.map((listing, position) => packAgainst(listing, position + 1, text));
  return candidates.reduce((best, each) => (JSON.stringify(each).length < JSON.stringify(best).length ? each : best));
}

function packAgainst(listing: readonly string[], number: number, text: string): PackedCode {
  const rows = text.split('\n');
  const switches = findSwitches(listing, new Set(rows));
  const base = listRows(listing, switches);

  const changes = diffArrays(base, rows, { maxEditLength: MAX_CHANGED_ROWS });
  if (changes === undefined) return [number, switches, -base.length, text];

  const edits: RowEdit[] = [];
  for (const [position, { added, removed, value }] of changes.entries()) {
    if (added) edits.push(...value);
    else if (removed) edits.push(-value.length);
    else if (position < changes.length - 1) edits.push(value.length);
  }
  return [number, switches, ...edits];
}

/** Returns the letters of the switches of which the text has at least half of the distinctive rows. */
function findSwitches(listing: readonly string[], rows: ReadonlySet<string>): string {
  const basic = new Set(listRows(listing, ''));

  const present = SWITCH_LETTERS.filter((letter) => {
    const distinctive = listRows(listing, letter).filter((row) => !basic.has(row));
    return 2 * distinctive.filter((row) => rows.has(row)).length >= distinctive.length;
  });
  return present.join('');
}

/** `newer` means a listing that this version does not have. */
export function unpackCode(packed: unknown): Result<string, 'newer' | 'foreign'> {
  const parsed = v.safeParse(packedCodeSchema, packed);
  if (!parsed.success) return fail('foreign');

  const [number, switches, ...edits] = parsed.output;
  const listing = FROZEN_LISTINGS[number - 1];
  if (listing === undefined) return fail(number > 0 ? 'newer' : 'foreign');

  const rows = applyEdits(listRows(listing, switches), edits);
  return rows === null ? fail('foreign') : ok(rows.join('\n'));
}

/** Returns null if the edits reach beyond the last row. */
function applyEdits(base: readonly string[], edits: readonly RowEdit[]): string[] | null {
  const remaining = [...base];
  const rows: string[] = [];
  for (const edit of edits) {
    if (typeof edit === 'string') rows.push(edit);
    else if (Math.abs(edit) > remaining.length) return null;
    else if (edit < 0) remaining.splice(0, -edit);
    else rows.push(...remaining.splice(0, edit));
  }
  return [...rows, ...remaining];
}
