package org.springframework.amqp.core;

/** Stands in for the library's interface. */
public interface MessageListener {
    void onMessage(Object message);
}
