/** Tests the plugins with Spring Boot applications: the example, and one whose relay and listeners are replaced. */
package io.effectivelyonce.endtoend.spring;
