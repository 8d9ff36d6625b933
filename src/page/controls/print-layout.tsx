import { type ReactNode, useEffect } from 'react';
import { createPortal } from 'react-dom';
import '../styles/paper.css';

/**
 * Prints only the mounted `PrintOnlyContent`. Phones render the printout after `print` returns, so `data-print` stays
 * set until that content unmounts. The stylesheet uses `variant` to omit sections.
 */
export function openPrintDialog(variant: string): void {
  document.documentElement.dataset['print'] = variant;
  window.print();
}

/** Content that appears only in print. Portalled into the body, because browsers do not paginate dialogs. */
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
