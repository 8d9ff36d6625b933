/** The texts that the feature shows before its chunks have loaded. */
export const labels = {
  title: 'Pictures and recordings',
  about:
    'You can use them in slides, papers and handouts. They are created in your browser, and nothing is sent to a server.',
  open: 'Save a picture or recording',
  students: 'For students: link, quiz and handout',
};
