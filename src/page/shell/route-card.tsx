import type { ReactNode } from 'react';

/** One quiet link or button in a list, above a sentence on where it leads. */
export function RouteCard({ about, children }: { readonly about: string; readonly children: ReactNode }) {
  return (
    <li>
      {children}
      <p>{about}</p>
    </li>
  );
}
