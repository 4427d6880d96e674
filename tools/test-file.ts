/** Tests, and their fakes and fixtures. The product may import none of them. */
export const TEST_FILE = /\.test\.tsx?$|(^|\/)testing\//;
