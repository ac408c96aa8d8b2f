%if cluster
cluster: ${cluster}
%end
