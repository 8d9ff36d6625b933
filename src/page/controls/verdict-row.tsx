import './verdict-row.css';
import type { ReactNode } from 'react';

interface Props {
  readonly tone: 'failed' | 'neutral';
  /** The verdict in bold, such as "Unsafe". */
  readonly title?: string | undefined;
  readonly children: ReactNode;
  readonly actions?: ReactNode;
}

/** The verdict on something that the user has written: its title, a sentence, and what to do next. */
export function VerdictRow({ tone, title, children, actions }: Props) {
  return (
    <div className="verdict-row" data-tone={tone}>
      <p role="status">
        {title !== undefined && <b>{title}</b>} {children}
      </p>
      {actions}
    </div>
  );
}
