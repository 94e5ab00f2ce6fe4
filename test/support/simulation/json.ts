/** JSON that the models take apart. The servers that they stand for check it no further, either. */
// biome-ignore lint/suspicious/noExplicitAny: a model reads members of any object
export type Json = any;
