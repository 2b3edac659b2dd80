package io.awspring.cloud.sqs.annotation

/** Stands in for the library's annotation. */
annotation class SqsListener(val value: String)
