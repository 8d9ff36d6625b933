export const labels = {
  title: 'Grade homework',
  grade: 'Grade homework: test what students have handed in',
};
