/** Tells a student's name from the other words that stand beside a link. */

/** The words of greetings, titles and sentences about the homework. */
const COMMON_WORD = new RegExp(
  `^(?:${[
    'hi|hello|hey|dear|thanks?|regards|cheers|please|see|here|this|is|my|the|for|done',
    'links?|url|solutions?|answers?|submissions?|homework|hw|assignment|lab|task|step|raft|raftlight',
    'hallo|mein|meine|abgabe|lösung|bonjour|mon|voici|lien|hola|enlace',
  ].join('|')})\\d*$|作业|链接|老师|你好|您好|我的|谢谢`,
  'i',
);

const MAX_NAME_WORDS = 4;

export function mayBeName(text: string): boolean {
  const words = text.match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.length > 0 && text.split(' ').length <= MAX_NAME_WORDS && !words.some((word) => COMMON_WORD.test(word));
}
