package org.springframework.data.elasticsearch.repository;

public interface ElasticsearchRepository<T, I> extends org.springframework.data.repository.CrudRepository<T, I> {}
