package com.baomidou.mybatisplus.extension.service;

public interface IService<T> {
    default boolean save(T entity) {
        return true;
    }

    default boolean removeById(java.io.Serializable id) {
        return true;
    }

    default boolean remove(com.baomidou.mybatisplus.core.conditions.Wrapper<T> conditions) {
        return true;
    }
}
