/** Creates a site of plain HTML pages from the documentation, and checks its links. */
package io.effectivelyonce.site;
