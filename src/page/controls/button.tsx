import type { ComponentProps } from 'react';

/** The classes of each variant, which `styles/buttons.css` styles. */
const VARIANT_CLASSES = {
  /** The way on. A screen has one of these, besides Play. */
  primary: 'button primary',
  /** Any other action. */
  secondary: 'button',
  /** An invitation to try something, which does not compete with the way on. */
  tinted: 'button tinted',
  /** A minor action, which looks like a link. */
  quiet: 'quiet',
  /** An icon without words, such as a cross that closes something. It needs an `aria-label`. */
  icon: 'icon-button',
} as const;

export interface ButtonProps extends ComponentProps<'button'> {
  /** Without a variant, the button has no look of its own, as suits a tab, a row of a list or a word in a sentence. */
  readonly variant?: keyof typeof VARIANT_CLASSES | undefined;
}

/** A button, which submits an enclosing form only if its `type` says so. */
export function Button({ variant, className, type = 'button', ...props }: ButtonProps) {
  const classes = [variant && VARIANT_CLASSES[variant], className].filter(Boolean).join(' ');

  return <button {...props} type={type} className={classes || undefined} />;
}
