kubectl create namespace {{ns}} > /dev/null
