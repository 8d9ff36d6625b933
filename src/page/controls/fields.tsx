import { type ComponentProps, type ReactNode, useId } from 'react';
import { useTexts } from '../store/texts.ts';
import type { FormFieldSpec, FormLabels, FormSchema, RawFieldInput, RawFormInput } from './form.ts';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  /** Help text displayed below the field. */
  readonly about?: string | undefined;
}

/** Renders a label, its control and optional help text. */
function LabelledField(props: Pick<FieldProps, 'label' | 'about'> & { readonly children: (ids: Ids) => ReactNode }) {
  const id = useId();
  const aboutId = `${id}-about`;
  return (
    <>
      <div className="field">
        <label htmlFor={id}>{props.label}</label>
        {props.children({ id, 'aria-describedby': props.about === undefined ? undefined : aboutId })}
      </div>
      {props.about !== undefined && (
        <p id={aboutId} className="window-note">
          {props.about}
        </p>
      )}
    </>
  );
}

interface Ids {
  readonly id: string;
  readonly 'aria-describedby': string | undefined;
}

/** A labelled single-line text input. Other props are passed to the input element. */
export function TextField({
  label,
  about,
  onChange,
  ...input
}: FieldProps & Omit<ComponentProps<'input'>, keyof FieldProps>) {
  return (
    <LabelledField label={label} about={about}>
      {(ids) => <input {...ids} {...input} autoComplete="off" onChange={(event) => onChange(event.target.value)} />}
    </LabelledField>
  );
}

/** A labelled drop-down list. */
export function SelectField(
  props: FieldProps & { readonly options: readonly { readonly value: string; readonly label: string }[] },
) {
  return (
    <LabelledField label={props.label} about={props.about}>
      {(ids) => (
        <select {...ids} value={props.value} onChange={(event) => props.onChange(event.target.value)}>
          {props.options.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
    </LabelledField>
  );
}

export function CheckboxField(props: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  return (
    <label className="check">
      <input type="checkbox" checked={props.checked} onChange={(event) => props.onChange(event.target.checked)} />
      <span>{props.label}</span>
    </label>
  );
}

/** Renders the controls for the fields of a form schema. */
export function FormFields<F extends FormSchema>(props: {
  readonly fields: F;
  /** The fields to render. Defaults to all of them. */
  readonly names?: readonly (keyof F & string)[];
  readonly labels: FormLabels<F>;
  readonly form: RawFormInput<F>;
  readonly onChange: (form: RawFormInput<F>) => void;
}) {
  const { fields, names = Object.keys(fields), labels, form, onChange } = props;
  return names.map((name: keyof F & string) => (
    <FormField
      key={name}
      field={fields[name] as FormFieldSpec}
      label={labels[name]}
      value={form[name]}
      onChange={(value) => onChange({ ...form, [name]: value })}
    />
  ));
}

function FormField(props: {
  readonly field: FormFieldSpec;
  readonly label: string;
  readonly value: RawFieldInput;
  readonly onChange: (value: RawFieldInput) => void;
}) {
  const { field, label, value, onChange } = props;
  const { settings } = useTexts().dialogs;
  if (field.kind === 'flag') return <CheckboxField label={label} checked={value === true} onChange={onChange} />;
  if (field.kind === 'choice') {
    const options = field.options.map((value) => ({ value, label: settings.options[value] ?? value }));
    return <SelectField label={label} value={String(value)} options={options} onChange={onChange} />;
  }

  const unit = field.unit !== undefined && <span className="unit">{settings[field.unit]}</span>;
  if (typeof value !== 'object') {
    return (
      <LabelledField label={label}>
        {({ id }) => (
          <span>
            <NumberInput id={id} value={String(value)} onChange={onChange} />
            {unit}
          </span>
        )}
      </LabelledField>
    );
  }

  const [low, high] = value;
  return (
    <fieldset className="field">
      <legend>{label}</legend>
      <span>
        <NumberInput aria-label={settings.low(label)} value={low} onChange={(next) => onChange([next, high])} />
        <span className="unit">{settings.to}</span>
        <NumberInput aria-label={settings.high(label)} value={high} onChange={(next) => onChange([low, next])} />
        {unit}
      </span>
    </fieldset>
  );
}

function NumberInput({
  onChange,
  ...input
}: Omit<ComponentProps<'input'>, 'onChange'> & { readonly onChange: (value: string) => void }) {
  return <input {...input} inputMode="decimal" autoComplete="off" onChange={(event) => onChange(event.target.value)} />;
}
