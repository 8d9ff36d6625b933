import type { ComponentProps } from 'react';

/** A `<button type="button">`, which does not submit an enclosing form. */
export function Button(props: Omit<ComponentProps<'button'>, 'type'>) {
  return <button {...props} type="button" />;
}
