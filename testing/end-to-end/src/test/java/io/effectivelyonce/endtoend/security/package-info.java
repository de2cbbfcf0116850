/** Tests secured workers, and that the logs show neither secrets nor values of records. */
package io.effectivelyonce.endtoend.security;
