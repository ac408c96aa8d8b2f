/** The language server for rule files. It is the only package that uses LSP4J. */
@NullMarked
package dev.drover.editor;

import org.jspecify.annotations.NullMarked;
