/** MySQL and MariaDB. */
package io.effectivelyonce.localstack.mysql;
