/**
 * Makes text safe for line-based formats: replaces line breaks and control characters with spaces, and removes
 * bidirectional control characters, which would affect the surrounding text.
 */
export function sanitizeToSingleLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ').replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '');
}
