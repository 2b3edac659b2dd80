package com.baomidou.mybatisplus.core.mapper;

public interface BaseMapper<T> {
    T selectById(java.io.Serializable id);

    int insert(T entity);

    int updateById(T entity);

    int deleteById(java.io.Serializable id);

    int delete(com.baomidou.mybatisplus.core.conditions.Wrapper<T> conditions);
}
