/** The delivery table, which records requests and their results. */
package io.effectivelyonce.delivery.table;
