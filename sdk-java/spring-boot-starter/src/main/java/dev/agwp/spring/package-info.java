/** Spring Boot auto-configuration of an AGWP client, worker, health indicator and outbox. */
@NullMarked
package dev.agwp.spring;

import org.jspecify.annotations.NullMarked;
