import { type ReactNode, useEffect } from 'react';
import { createPortal } from 'react-dom';
import './paper.css';

/**
 * The browser prints the paper that is on the page, and nothing else. On phones it draws it after `print` has returned, so
 * that the mark stays until the paper is gone. `what` lets the style sheet leave out a part.
 */
export function openPrintDialog(variant: string): void {
  document.documentElement.dataset['print'] = variant;
  window.print();
}

/** On paper only, and a child of the page: browsers do not part a window into sheets of paper. */
export function PrintOnlyContent({
  className,
  children,
}: {
  readonly className: string;
  readonly children: ReactNode;
}) {
  useEffect(
    () => () => {
      if (document.querySelector('.paper') === null) delete document.documentElement.dataset['print'];
    },
    [],
  );
  return createPortal(
    <section className={`paper ${className}`} aria-hidden="true">
      {children}
    </section>,
    document.body,
  );
}
