/**
 * A text for a format in which a line means something. The signs that turn the direction of writing go, too: they would turn
 * what stands beside the text.
 */
export function sanitizeToSingleLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ').replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '');
}
