import '../../styles/controls.css';
import './inspector.css';
import { type ReactNode, useState } from 'react';
import { useTexts } from '../../store/texts.ts';
import { Button } from '../button.tsx';

/** Formatted state variables of a server, keyed by their names in the Raft paper. */
export type ServerValueTable = ReadonlyMap<string, string>;

/** Heading of the Details panel, with an optional short note beside it. */
export function InspectorHeader({ title, about }: { readonly title: string; readonly about?: string | false }) {
  return (
    <div className="insp-head">
      <h2>{title}</h2>
      <span className="insp-note">{about}</span>
    </div>
  );
}

export function InspectorSection(props: {
  readonly title: string;
  readonly end?: string;
  readonly children: ReactNode;
}) {
  return (
    <section className="insp-section" aria-label={props.title}>
      <h3>
        {props.title}
        {props.end !== undefined && <span>{props.end}</span>}
      </h3>
      {props.children}
    </section>
  );
}

/** Number of list items shown initially, and added by each click on "show more". */
const PAGE_SIZE = 50;

/** Returns the first items of a potentially long list, and a button that reveals more. */
export function useShowMoreList<T>(items: readonly T[]): readonly [shown: readonly T[], more: ReactNode] {
  const { dialogs } = useTexts();
  const [count, setCount] = useState(PAGE_SIZE);
  const remaining = items.length - count;
  const more = remaining > 0 && (
    <Button variant="secondary" onClick={() => setCount(count + PAGE_SIZE)}>
      {dialogs.showMore(Math.min(PAGE_SIZE, remaining), remaining)}
    </Button>
  );
  return [items.slice(0, count), more];
}

export type NameValueRow = readonly [name: string, value: ReactNode];

/** A titled list of name-value pairs. Renders nothing if there are no rows. */
export function NameValueSection(props: {
  readonly title: string;
  readonly end?: string;
  readonly rows: readonly NameValueRow[];
}) {
  const { rows, ...section } = props;
  if (rows.length === 0) return null;
  return (
    <InspectorSection {...section}>
      <NameValueList rows={rows} />
    </InspectorSection>
  );
}

export function NameValueList({ rows }: { readonly rows: readonly NameValueRow[] }) {
  return (
    <dl className="insp-values">
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** A table in which the first cell of each row is the row header. */
export function InspectorTable(props: {
  readonly head: readonly string[];
  readonly rows: readonly (readonly [name: string, ...values: ReactNode[]])[];
  readonly className?: string;
}) {
  const { head, rows, className = '' } = props;
  return (
    <table className={`value-table ${className}`}>
      <thead>
        <tr>
          {head.map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([name, ...values]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {values.map((value, index) => (
              <td key={head[index + 1]}>{value}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Shows a server's persistent state and its volatile state as two separate sections. */
export function DiskAndMemoryState(props: {
  readonly disk: ServerValueTable;
  readonly memory: ServerValueTable;
  readonly renderValue: (name: string, value: string) => ReactNode;
}) {
  const { inspector } = useTexts();
  return (
    <div className="insp-store">
      {(['disk', 'memory'] as const).map((store) => (
        <NameValueSection
          key={store}
          title={inspector[store]}
          rows={[...props[store]].map(([name, value]) => [name, props.renderValue(name, value)])}
        />
      ))}
    </div>
  );
}
