import type { RangeJson } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';

/** The type and constraints of a form field. The Raft switches (raft/switches.ts) have this shape too. */
export type FormFieldSpec =
  { readonly kind: 'flag' } | { readonly kind: 'choice'; readonly options: readonly string[] } | NumberField;

/** A number, or a range from which numbers are sampled. */
interface NumberField {
  readonly kind: 'whole' | 'number' | 'range';
  readonly least: number;
  readonly most: number;
  readonly unit?: 'ms' | 'percent';
}

export interface FormSchema {
  readonly [name: string]: FormFieldSpec;
}

type FieldValue<F extends FormFieldSpec> = F extends { readonly kind: 'flag' }
  ? boolean
  : F extends { readonly options: readonly (infer Option)[] }
    ? Option
    : F extends { readonly kind: 'range' }
      ? RangeJson
      : number;

export type FormValues<F extends FormSchema> = { readonly [K in keyof F]: FieldValue<F[K]> };

/** The unparsed input of a field. Numbers stay strings until the form is parsed. */
export type RawFieldInput = boolean | string | readonly [low: string, high: string];
export type RawFormInput<F extends FormSchema> = { readonly [K in keyof F]: RawFieldInput };
export type FormLabels<F extends FormSchema> = { readonly [K in keyof F]: string };

/** Converts values to form input. */
export function toRawFormInput<F extends FormSchema>(fields: F, values: FormValues<F>): RawFormInput<F> {
  const input = Object.entries(fields).map(([name, { kind }]): [string, RawFieldInput] => {
    const value: boolean | string | RangeJson = values[name] as FieldValue<FormFieldSpec>;
    if (typeof value === 'boolean') return [name, value];
    if (kind !== 'range') return [name, String(value)];
    const [low, high] = typeof value === 'object' ? value : [value, value];
    return [name, [String(low), String(high)]];
  });
  return Object.fromEntries(input) as RawFormInput<F>;
}

/** Parses form input. Returns the values, or one error message for each invalid field. */
export function parseFormInput<F extends FormSchema>(
  fields: F,
  form: RawFormInput<F>,
  labels: FormLabels<F>,
  texts: Texts,
): { readonly values: FormValues<F> } | { readonly problems: readonly string[] } {
  const entries = Object.entries(fields).map(([name, field]) => ({
    name,
    field,
    written: form[name] ?? '',
    label: labels[name] ?? name,
  }));
  const problems = entries.flatMap(
    ({ field, written: input, label }) => validateField(field, input, label, texts) ?? [],
  );
  if (problems.length > 0) return { problems };
  const values = entries.map(({ name, field, written: input }) => [name, parseField(field, input)]);
  return { values: Object.fromEntries(values) as FormValues<F> };
}

function validateField(field: FormFieldSpec, input: RawFieldInput, label: string, { dialogs }: Texts): string | null {
  if (field.kind === 'flag' || field.kind === 'choice') return null;
  const { kind, least, most } = field;
  const [low, high] = parseBounds(field, input);
  const fits = [low, high].every((end) => end >= least && end <= most && (kind !== 'whole' || Number.isInteger(end)));
  if (!fits) return dialogs.settings[kind === 'whole' ? 'whole' : 'number'](label, least, most);
  return low <= high ? null : dialogs.settings.order(label);
}

function parseField(field: FormFieldSpec, input: RawFieldInput): RawFieldInput | RangeJson {
  if (field.kind === 'flag' || field.kind === 'choice') return input;
  const [low, high] = parseBounds(field, input);
  return low === high ? low : [low, high];
}

/** Parses the bounds of a range. A single number is used as both bounds. Invalid input gives NaN. */
function parseBounds({ kind }: NumberField, input: RawFieldInput): readonly [low: number, high: number] {
  const parseNumber = (text: string): number => {
    // A Chinese keyboard types full-width digits, and its own full stop.
    const plain = text.normalize('NFKC').trim();
    return plain === '' ? Number.NaN : Number(kind === 'whole' ? plain : plain.replace(/[,。]/, '.'));
  };
  const [low, high] = typeof input === 'object' ? input : [String(input), String(input)];
  return [parseNumber(low), parseNumber(high)];
}
